package dev.ordeal.simulator.programs;

import java.util.List;

/** Looks for a native network library in all ways, as Netty does before it takes java.nio. */
@SuppressWarnings("restricted")
public final class Transport {
  private static final String NAME = "netty_transport_native_epoll_x86_64";
  private static final String FILE = "/nowhere/lib" + NAME + ".so";

  private Transport() {}

  /** Prints why each way fails. */
  public static void main(String[] arguments) {
    List<Runnable> ways =
        List.of(
            () -> System.loadLibrary(NAME),
            () -> System.load(FILE),
            () -> Runtime.getRuntime().loadLibrary(NAME),
            () -> Runtime.getRuntime().load(FILE));
    for (Runnable way : ways) {
      try {
        way.run();
      } catch (UnsatisfiedLinkError e) {
        System.out.println(e.getMessage());
      }
    }
  }
}
