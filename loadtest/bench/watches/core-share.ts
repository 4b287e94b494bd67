/**
 * Measures which share of the exchange's commands a node executes in its compiled core.
 *
 * @returns a function that reads the share since now; `undefined` for a build without that metric
 */
export async function watchCoreShare(url: string): Promise<() => Promise<number | undefined>> {
  const [executedBefore, declinedBefore] = await coreCounts(url);
  return async () => {
    const [executed, declined] = await coreCounts(url);
    const share = (executed - executedBefore) / (executed - executedBefore + declined - declinedBefore);
    return Number.isNaN(share) ? undefined : share;
  };
}

export function coreShareText(share: number | undefined): string {
  return share === undefined ? "-" : `${(share * 100).toFixed(1)} %`;
}

async function coreCounts(url: string): Promise<[executed: number, declined: number]> {
  const lines = (await (await fetch(`${url}/metrics`)).text()).split("\n");
  const count = (name: string): number =>
    Number(
      lines
        .find((line) => line.startsWith(`lockstep_core_${name}_commands_total`))
        ?.split(" ")
        .at(-1),
    );
  return [count("executed"), count("declined")];
}
