// Vendor conventions for GPU nodes: the labels that name the model and the taints that such nodes usually have.
// `placement.ts` uses them to schedule pools with an `accelerator`.

/**
 * The node labels that name the model of a device. NVIDIA's labeller writes `<resource>.product`, also for MIG devices.
 * Resources that it renamed because they are shared (`nvidia.com/gpu.shared`) keep the label of the original. AMD and
 * Intel have one label for all their resources. A node needs only one of the labels: the last is for users who labelled
 * their nodes by hand.
 */
export function productLabelsOf(resource: string): readonly string[] {
  const [vendor] = resource.split('/');
  if (vendor === 'nvidia.com') return [`${resource.replace(/\.shared$/, '')}.product`];
  const vendorLabel = vendorLabels.get(vendor ?? '');
  return [...(vendorLabel === undefined ? [] : [vendorLabel]), `${resource}.product`];
}

export function isNvidia(resource: string): boolean {
  return resource.startsWith('nvidia.com/');
}

const vendorLabels: ReadonlyMap<string, string> = new Map([
  ['amd.com', 'amd.com/gpu.product-name'],
  ['gpu.intel.com', 'gpu.intel.com/product'],
]);

/**
 * The taints that nodes with such a device usually have. Nodes whose GPUs are partitioned, for example into MIG
 * devices, have the taint of whole GPUs.
 */
export function taintsOf(resource: string): readonly string[] {
  const [vendor = ''] = resource.split('/');
  return [...new Set([resource, ...(partitioningVendors.has(vendor) ? [`${vendor}/gpu`] : [])])];
}

const partitioningVendors: ReadonlySet<string> = new Set(['nvidia.com', 'amd.com']);
