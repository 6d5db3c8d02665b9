package dev.ordeal.simulator.hook;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.util.stream.Stream;

/**
 * Watches the mocks of a test whose Mockito has to make subclasses. Its usual mocks see the calls
 * of final methods, while these would run the real code unnoticed.
 */
public final class MockHooks {
  /** The name of the folder on the class path that tells Mockito to make subclasses. */
  public static final String SETTINGS = ".mockito";

  /** Part of the name of each such subclass. */
  public static final String MOCK = "$MockitoMock$";

  /** Final methods must cost next to nothing in a JVM without mocks. */
  private static boolean hasMocks;

  private MockHooks() {}

  /** Called with each new mock. The final methods of the JDK have no hook. */
  public static void created(Object mock) {
    if (Running.loop() == null || !replacesUsualMock(mock)) {
      return;
    }
    hasMocks = true;
    Class<?> mocked = mock.getClass().getSuperclass();
    for (Class<?> type = mocked; type != Object.class; type = type.getSuperclass()) {
      if (type.getModule().isNamed()
          && Stream.of(type.getDeclaredMethods()).anyMatch(MockHooks::isPublicAndFinal)) {
        Running.loop()
            .note(
                "the mock of "
                    + mocked.getName()
                    + " runs the final methods of "
                    + type.getName()
                    + " for real, and Mockito does not see their calls");
      }
    }
  }

  private static boolean isPublicAndFinal(Method method) {
    int access = method.getModifiers();
    return Modifier.isPublic(access) && Modifier.isFinal(access) && !Modifier.isStatic(access);
  }

  /** Called at the start of each final method of a class that can have subclasses. */
  public static void finalMethod(Object self, String name) {
    if (hasMocks) {
      refuseForMock(self, name);
    }
  }

  private static void refuseForMock(Object self, String name) {
    if (self.getClass().getName().contains(MOCK) && replacesUsualMock(self)) {
      throw Refusals.refused(
          "Mockito cannot mock final methods here, and "
              + self.getClass().getSuperclass().getName()
              + "."
              + name
              + " was called on a mock or spy. Mock an interface, or use the real class");
    }
  }

  /** A project that has chosen subclasses itself gets what it has in a plain run. */
  private static boolean replacesUsualMock(Object mock) {
    URL chosen = mock.getClass().getResource("/mockito-extensions/org.mockito.plugins.MockMaker");
    return chosen != null && chosen.getPath().contains("/" + SETTINGS + "/");
  }
}
