package dev.ordeal.harness.cli;

import dev.ordeal.harness.serve.MissingStoreException;
import dev.ordeal.harness.serve.RunStoreServer;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ordeal serve}: shows the run store in a browser. */
@Command(
    name = "serve",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Show the run store in a browser: list, search and compare runs, see trends of nightly runs.",
      "The server listens only on 127.0.0.1 and never changes the run store."
    },
    footer = {"", "Stop it with Ctrl-C."})
final class ServeCommand implements Callable<Integer> {
  private static final int PORT_MAX = 65_535;

  @Mixin private StoreOption store;

  @Option(
      names = "--port",
      paramLabel = "PORT",
      defaultValue = "8080",
      description = "Port on 127.0.0.1, or 0 for any free one (${DEFAULT-VALUE}).")
  private int port;

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;

  @Override
  public Integer call() {
    if (port < 0 || port > PORT_MAX) {
      throw new CommandFailure(
          ExitCode.BAD_ARGUMENTS, "--port must be 0 to " + PORT_MAX + ", not " + port);
    }
    PrintWriter out = spec.commandLine().getOut();
    try (RunStoreServer serving = RunStoreServer.start(store.path(), port)) {
      out.println("serving " + store.path() + " on " + serving.address() + " until Ctrl-C");
      out.flush();
      new CountDownLatch(1).await();
      return ExitCode.VALID;
    } catch (MissingStoreException e) {
      throw new CommandFailure(ExitCode.BAD_ARGUMENTS, e.getMessage(), e);
    } catch (IOException e) {
      throw new CommandFailure(ExitCode.HARNESS_FAILED, e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return ExitCode.INTERRUPTED;
    }
  }
}
