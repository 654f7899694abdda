// Elements from data. Data only ever becomes text or an attribute, never markup.

const svgNamespace = 'http://www.w3.org/2000/svg';

/** An element; attributes that are null or false are left out, and so are such children. */
export const h = (tag, attributes, ...children) =>
    fill(document.createElement(tag), attributes, children);

export const svg = (tag, attributes, ...children) =>
    fill(document.createElementNS(svgNamespace, tag), attributes, children);

/**
 * Makes the children of an element what is given, and touches only what differs: focus, selection and what a screen
 * reader has said already stay as they are.
 */
export function render(parent, ...children) {
    const wanted = toNodes(children);
    wanted.forEach((node, index) => {
        const present = parent.childNodes[index];
        if (!present)
            parent.append(node);
        else if (present.nodeName === node.nodeName)
            update(present, node);
        else
            present.replaceWith(node);
    });
    while (parent.childNodes.length > wanted.length)
        parent.lastChild.remove();
}

/** Empties the fields for good: Undo brings nothing back. */
export function clearForm(form) {
    form.reset();
    form.querySelectorAll('input, textarea').forEach(forgetUndo);
}

/** Chromium forgets a field's undo history only when the field leaves the page. */
export function forgetUndo(field) {
    const mark = new Text();
    field.replaceWith(mark);
    mark.replaceWith(field);
}

/** Escape does not close the dialog while it is busy, so that the outcome is seen. */
export function holdOpen(dialog, isBusy) {
    dialog.addEventListener('cancel', event => {
        if (!isBusy())
            return;
        // Browsers do not let a page refuse a second Escape.
        if (event.cancelable)
            event.preventDefault();
        else
            dialog.addEventListener('close', () => dialog.showModal(), { once: true, capture: true });
    });
}

function fill(element, attributes, children) {
    for (const [name, value] of Object.entries(attributes ?? {})) {
        if (value !== null && value !== undefined && value !== false)
            element.setAttribute(name, value === true ? '' : value);
    }
    element.append(...toNodes(children));
    return element;
}

function toNodes(children) {
    return children.flat(Infinity)
        .filter(child => child !== null && child !== undefined && child !== false)
        .map(child => child instanceof Node ? child : document.createTextNode(child));
}

function update(present, wanted) {
    if (present.nodeType === Node.TEXT_NODE) {
        if (present.data !== wanted.data)
            present.data = wanted.data;
        return;
    }

    for (const { name } of [...present.attributes]) {
        if (!wanted.hasAttribute(name))
            present.removeAttribute(name);
    }
    for (const { name, value } of wanted.attributes) {
        if (present.getAttribute(name) !== value)
            present.setAttribute(name, value);
    }
    render(present, ...wanted.childNodes);
}
