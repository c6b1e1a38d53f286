const STRING_OR_NUMBER = /"(?:[^"\\]|\\.)*"|-?\d[\d.eE+-]*/g;
/** A double holds every number of 15 digits. */
const EXACT_DIGITS = 15;

/** As JSON.parse, but a number that a double might round becomes a string. */
export function parseJson(text) {
  return JSON.parse(text.replace(STRING_OR_NUMBER, (token) => (
    token.length <= EXACT_DIGITS || token.startsWith('"') ? token : `"${token}"`)));
}
