import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import kotlin.Unit;
import org.example.races.RacyPrograms;
import org.jetbrains.lincheck.Lincheck;
import org.pastalab.fray.core.observers.TimelineCoverageType;
import org.pastalab.fray.core.randomness.ControlledRandomProvider;
import org.pastalab.fray.core.scheduler.POSScheduler;
import org.pastalab.fray.junit.plain.FrayInTestLauncher;

/** Gives programs to another tool. Arguments: the tool, its most runs, and the programs. */
public class WithPeer {
  private static class Fray {
    static void search(int runs, Runnable program) {
      FrayInTestLauncher.INSTANCE.launchFray(program, new POSScheduler(), new ControlledRandomProvider(),
          runs, 120, false, TimelineCoverageType.NONE, configuration -> Unit.INSTANCE);
    }
  }

  public static void main(String[] arguments) throws Exception {
    int runs = Integer.parseInt(arguments[1]);
    for (int i = 2; i < arguments.length; i++) {
      Method method = RacyPrograms.class.getMethod(arguments[i]);
      Runnable program = () -> {
        try {
          method.invoke(new RacyPrograms());
        } catch (IllegalAccessException | InvocationTargetException e) {
          throw e.getCause() instanceof Error error ? error : new AssertionError(e.getCause());
        }
      };
      try {
        if (arguments[0].equals("fray")) {
          Fray.search(runs, program);
        } else {
          Lincheck.runConcurrentTest(runs, program);
        }
        System.out.println(arguments[i] + "() SUCCESSFUL");
      } catch (Throwable e) {
        System.out.println(arguments[i] + "() FAILED " + e);
      }
    }
    System.exit(0);
  }
}
