package dev.ordeal.simulator.hook;

import java.lang.invoke.VarHandle;
import javax.net.ssl.SSLContext;

/** Security. */
public final class SecurityHooks {
  private SecurityHooks() {}

  /**
   * Sets the process's default context, where the JDK would write the shared field through a {@link
   * VarHandle}.
   */
  public static boolean firstContext(VarHandle field, Object none, SSLContext context) {
    if (Running.process() == null) {
      return field.compareAndSet((SSLContext) none, context);
    }
    SSLContext.setDefault(context);
    return true;
  }
}
