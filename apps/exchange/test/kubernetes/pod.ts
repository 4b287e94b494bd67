/** The fields of a pod that the chart uses, as the API server returns them. */
export interface Pod {
  readonly metadata: {
    readonly name: string;
    readonly uid: string;
    readonly labels?: Readonly<Record<string, string>>;
    readonly deletionTimestamp?: string;
  };
  readonly spec: {
    readonly hostname?: string;
    readonly subdomain?: string;
    readonly terminationGracePeriodSeconds: number;
    readonly securityContext: Readonly<Record<"runAsUser" | "runAsGroup" | "fsGroup", number>>;
    readonly containers: readonly [Container];
    readonly volumes: readonly Volume[];
  };
}

interface Container extends Readonly<Record<ProbeName, Probe>> {
  readonly image: string;
  readonly command?: readonly string[];
  readonly args: readonly string[];
  readonly env?: readonly { name: string; value?: string; valueFrom?: { fieldRef: { fieldPath: string } } }[];
  readonly envFrom?: readonly { secretRef: { name: string } }[];
  readonly ports: readonly { name: string; containerPort: number }[];
  readonly volumeMounts: readonly { name: string; mountPath: string; readOnly?: boolean }[];
}

export type ProbeName = "startupProbe" | "livenessProbe" | "readinessProbe";

interface Probe {
  readonly httpGet: { readonly path: string; readonly port: string };
  readonly initialDelaySeconds?: number;
  readonly periodSeconds: number;
  readonly timeoutSeconds: number;
  readonly failureThreshold: number;
}

export interface Volume {
  readonly name: string;
  readonly persistentVolumeClaim?: { readonly claimName: string };
  readonly secret?: { secretName: string; defaultMode: number; items?: { key: string; path: string }[] };
}
