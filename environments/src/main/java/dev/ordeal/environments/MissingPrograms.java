package dev.ordeal.environments;

import dev.ordeal.harness.target.Target;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Says how to install the programs of a target: as its image does. */
public final class MissingPrograms {
  private static final Pattern INSTALL =
      Pattern.compile("apt-get install(?: -\\S+)*((?: \\w\\S*)+)");

  private MissingPrograms() {}

  /** Returns the advice to append to a message, or nothing if the target has no such image. */
  public static String advice(Target target) {
    try {
      Matcher packages = INSTALL.matcher(target.image().dockerfile());
      return packages.find()
          ? "; on Debian, install" + packages.group(1) + "; or use --on docker"
          : "";
    } catch (RuntimeException noImage) {
      return "";
    }
  }

  /** Returns the line for a program that is not there. */
  public static String message(Target target, String program) {
    return "target %s needs the program %s, which is not installed%s"
        .formatted(target.name(), program, advice(target));
  }
}
