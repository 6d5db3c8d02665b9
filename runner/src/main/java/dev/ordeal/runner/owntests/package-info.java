/**
 * Runs a system's {@link dev.ordeal.runner.owntests.OwnTests} in place of clients. Test commands
 * are judged here, and ordinary tests by the module {@code recovery}.
 */
package dev.ordeal.runner.owntests;
