/**
 * Runs copies of a stack in namespaces of a Kubernetes cluster, through {@code kubectl}. The {@link
 * dev.ordeal.environments.kubernetes.KubernetesTarget} reads the manifests, and {@code Isolation}
 * decides which objects may be applied. Each copy is a {@code KubernetesDeployment}, with its
 * {@code PodFaults}, its {@code Relay} and its {@code EgressRules}.
 *
 * <p>A container is killed by limiting the processor time of its first process, and an idle process
 * is woken with signals and empty connections. Deleting the pod is only the fallback, since the pod
 * then gets SIGTERM first, and its successor has new, empty folders.
 */
package dev.ordeal.environments.kubernetes;
