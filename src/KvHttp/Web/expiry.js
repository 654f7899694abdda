// The fields in which the user chooses when a key expires.

import { h, render } from './dom.js';

const units = { s: 'seconds', m: 'minutes', h: 'hours', d: 'days' };
const usualUnit = 'h';

/**
 * Fills the container, which is in a form. Returns `{ ttl, reset }`: `ttl()` gives the choice as the node reads it, or
 * null if the expiry is to stay as it is.
 */
export function expiryFields(container, { canKeep }) {
    const choice = h('select', { name: 'expiry' },
        canKeep && h('option', { value: 'keep' }, 'Keep as it is'),
        h('option', { value: 'never' }, 'Never expire'),
        h('option', { value: 'after' }, 'Expire after…'));
    const amount = h('input',
        { type: 'number', min: 1, value: 1, required: true, inputmode: 'numeric', 'aria-label': 'Time to live' });
    const unit = h('select', { 'aria-label': 'Unit' },
        Object.entries(units).map(([value, name]) => h('option', { value, selected: value === usualUnit }, name)));
    const duration = h('fieldset', null, amount, unit);
    // A disabled field is not validated.
    const offerDuration = isOffered => duration.hidden = duration.disabled = !isOffered;
    offerDuration(false);
    render(container, h('label', null, 'Expiry', choice), duration);
    choice.addEventListener('input', () => offerDuration(choice.value === 'after'));
    return {
        ttl: () => ({ keep: null, never: '0', after: `${amount.valueAsNumber}${unit.value}` })[choice.value],
        reset() {
            [choice.selectedIndex, amount.value, unit.value] = [0, amount.defaultValue, usualUnit];
            offerDuration(false);
        },
    };
}
