/**
 * Data that a node keeps beside log and snapshots, such as the rows of a history; a copy of its directory includes it.
 */
export interface CarriedData {
  /**
   * Copies the data as it is now. Called before the log is read, so that the log's copy goes at least as far.
   *
   * @param from data directory of the node, which may run
   * @param into unfinished directory
   * @returns the position that the data has reached: the log is committed up to there
   */
  copy(from: string, into: string): Promise<number>;

  /**
   * Moves the copy forward, or back, to a position. The last call names the one where the log's copy ends.
   *
   * @param logDirectory data directory whose log leads there; by default `from`
   */
  complete(from: string, into: string, position: number, logDirectory?: string): Promise<void>;
}
