/** Small helpers for elements. Text is always set as text. */

export const byId = (id) => document.getElementById(id);

export function element(name, { text, ...properties } = {}, ...children) {
  const made = document.createElement(name);
  if (text !== undefined) {
    made.textContent = text;
  }
  for (const [property, value] of Object.entries(properties)) {
    if (property in made) {
      made[property] = value;
    } else {
      made.setAttribute(property, value);
    }
  }
  made.append(...children);
  return made;
}

/** Setting the same text again would cost a layout and disturb a selection. */
export function setText(node, text) {
  if (node.textContent !== text) {
    node.textContent = text;
  }
}

/** Calls a function once before the next frame, however often it was asked for. */
export function eachFrame(draw) {
  let isAsked = false;
  return () => {
    if (!isAsked) {
      isAsked = true;
      requestAnimationFrame(() => {
        isAsked = false;
        draw();
      });
    }
  };
}

const pad = (number) => String(number).padStart(2, '0');

/** The time of day, at a fixed width. */
export function clock(timeMs) {
  const time = new Date(timeMs);
  return [time.getHours(), time.getMinutes(), time.getSeconds()].map(pad).join(':');
}

export function moment(timeMs) {
  const time = new Date(timeMs);
  return `${time.getFullYear()}-${pad(time.getMonth() + 1)}-${pad(time.getDate())} ${clock(timeMs)}`;
}
