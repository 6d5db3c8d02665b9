package dev.ordeal.harness.cli;

import dev.ordeal.environments.Environment;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.Leftover;
import dev.ordeal.environments.simulated.image.ImageCache;
import dev.ordeal.environments.simulated.image.ImageVolume;
import dev.ordeal.harness.Environments;
import dev.ordeal.runner.registry.Registry;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ordeal clean}: removes leftovers of trials whose harness was killed. */
@Command(
    name = "clean",
    mixinStandardHelpOptions = true,
    description = {
      "Remove processes, containers, networks and directories of trials whose harness crashed.",
      "Empty the cache of unpacked images. Running trials and the run store are not affected."
    })
final class CleanCommand implements Callable<Integer> {
  @Option(
      names = "--engines",
      paramLabel = "URLS",
      description =
          "Clean these container engines, as they were named for the trials, and not this"
              + " machine's.")
  private String engines;

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;

  @Override
  public Integer call() {
    PrintWriter out = spec.commandLine().getOut();
    PrintWriter err = spec.commandLine().getErr();
    int removed = 0;
    int failed = 0;
    for (Environment environment : environments()) {
      List<Leftover> leftovers;
      try {
        leftovers = environment.leftovers();
      } catch (EnvironmentException e) {
        if (engines == null) {
          out.println(environment.name() + ": skipped: " + e.getMessage());
        } else {
          err.println("ordeal: " + e.getMessage());
          failed++;
        }
        continue;
      }
      for (Leftover leftover : leftovers) {
        try {
          leftover.remove();
          out.println("removed " + leftover.words());
          removed++;
        } catch (EnvironmentException e) {
          err.println("ordeal: " + e.getMessage());
          failed++;
        }
      }
    }
    if (engines == null) {
      try {
        removed += report("cache", ImageCache.onThisMachine().empty(), out);
        removed += report("volume", ImageVolume.empty(), out);
      } catch (EnvironmentException e) {
        err.println("ordeal: " + e.getMessage());
        failed++;
      }
    }
    out.println(removed == 0 && failed == 0 ? "no leftovers found" : removed + " removed");
    out.flush();
    err.flush();
    return failed == 0 ? ExitCode.VALID : ExitCode.HARNESS_FAILED;
  }

  /** Returns how many things were removed. */
  private static int report(String place, ImageCache.Emptying images, PrintWriter out) {
    if (images == ImageCache.Emptying.DONE) {
      out.println("removed the " + place + " of unpacked images");
      return 1;
    }
    if (images == ImageCache.Emptying.IN_USE) {
      out.println("unpacked images: skipped: a running command uses them");
    }
    return 0;
  }

  private List<Environment> environments() {
    if (engines == null) {
      return Registry.load().environments();
    }
    try {
      List<Environment> each = new ArrayList<>();
      for (String engine : engines.split(",", -1)) {
        // The first has the network, which can be removed once no other uses it.
        each.add(0, Environments.docker(engine));
      }
      return each;
    } catch (IllegalArgumentException e) {
      throw new CommandFailure(ExitCode.BAD_ARGUMENTS, "--engines: " + e.getMessage(), e);
    }
  }
}
