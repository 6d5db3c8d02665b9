/**
 * Runs a trial in containers that Compose or a test has created. Start with {@code
 * ComposeServices}, which starts a copy of the user's project, and {@code Borrower}, which makes a
 * cluster of such containers.
 */
package dev.ordeal.environments.docker.compose;
