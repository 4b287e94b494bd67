import { Rejection } from "@lockstep/domain/contract/rejection";

export function refuse(code: number, value?: number): Rejection {
  return new Rejection(code, value);
}
