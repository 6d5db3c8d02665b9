/**
 * Runs copies of a stack in namespaces of a Kubernetes cluster, through {@code kubectl}. The {@link
 * dev.ordeal.environments.kubernetes.KubernetesTarget} reads the manifests, and {@code Isolation}
 * decides which objects may be applied. Each copy is a {@code KubernetesDeployment}, with its
 * {@code PodFaults}, its {@code Relay} and its {@code EgressRules}.
 */
package dev.ordeal.environments.kubernetes;
