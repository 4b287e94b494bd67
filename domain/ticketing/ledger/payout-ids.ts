// The ids of refunds and their files at the bank, which may change the case of their letters.

export const endToEndIdOf = (payoutId: number | string): string => `refund-${payoutId}`;
export const messageIdOf = (fileId: number | string): string => `lockstep-refunds-${fileId}`;

export const payoutIdIn = (text: string): number | undefined => idIn(/refund-(\d{1,16})(?!\d)/i, text);
export const fileIdIn = (text: string): number | undefined =>
  idIn(/lockstep-refunds-(\d{1,16})(?!\d)/i, text);

function idIn(pattern: RegExp, text: string): number | undefined {
  const id = Number(pattern.exec(text)?.[1]);
  return Number.isSafeInteger(id) ? id : undefined;
}
