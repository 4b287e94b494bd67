/** Masks the logins of a command line's URLs in a message that quotes them, such as the one for a mistyped option. */
export function maskLogins(message: string, words: readonly string[]): string {
  return words.reduce((text, word) => {
    const [start, end] = [word.indexOf("://"), word.lastIndexOf("@")];
    return start < 0 || end < start ? text : text.replaceAll(word.slice(start, end + 1), "://***@");
  }, message);
}
