// Which window may keep watches open. A browser has just six connections to a node for all its windows, and a window
// that watches holds two. So only the one that was last opened, shown or focused has the turn, and the others poll.

const listeners = [];

/** Web Locks would need HTTPS. A message is the time of a claim, or null when the turn is free. */
let channel = null;

/** Null while another window has the turn, or this one is hidden. */
let claimedAt = null;

export const hasTurn = () => claimedAt !== null;
export const onTurnChange = listener => listeners.push(listener);

export function startTurns() {
    window.addEventListener('focus', () => hasTurn() || claim());
    document.addEventListener('visibilitychange', () => document.hidden ? release() : claim());
    window.addEventListener('pageshow', ({ persisted }) => persisted && join());
    window.addEventListener('pagehide', leave);
    join();
}

function join() {
    channel = new BroadcastChannel('watches');
    channel.addEventListener('message', ({ data }) => data === null ? claim() : onClaim(data));
    claim();
}

/** A message would evict the page from the back/forward cache. */
function leave() {
    release();
    channel.close();
    channel = null;
}

function claim() {
    if (document.hidden || channel === null)
        return;
    // The fraction decides between claims of the same millisecond.
    setClaim(Date.now() + Math.random());
    channel.postMessage(claimedAt);
}

/** The later claim wins. The window with an earlier one may not have heard of it. */
function onClaim(theirs) {
    if (hasTurn() && claimedAt > theirs)
        channel.postMessage(claimedAt);
    else
        setClaim(null);
}

function release() {
    if (hasTurn())
        channel.postMessage(null);
    setClaim(null);
}

function setClaim(time) {
    const hadTurn = hasTurn();
    claimedAt = time;
    if (hasTurn() !== hadTurn)
        listeners.forEach(listener => listener());
}
