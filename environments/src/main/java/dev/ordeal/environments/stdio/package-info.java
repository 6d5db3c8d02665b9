/**
 * Carries the messages of nodes that speak over standard input and output. Start with {@link
 * dev.ordeal.environments.stdio.StdioDeployment}, then read {@code MessageNetwork}. The programs
 * run in real time ({@code environments.local}) or in virtual time ({@code
 * environments.simulated.traced}); all else is the same.
 */
package dev.ordeal.environments.stdio;
