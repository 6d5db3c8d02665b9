package dev.ordeal.simulator.hook;

import dev.ordeal.simulator.net.AsynchronousProvider;
import dev.ordeal.simulator.net.Sockets;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.spi.AsynchronousChannelProvider;
import java.nio.channels.spi.SelectorProvider;
import java.nio.file.Path;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;

/** The channels and services that the JDK opens without asking the selector provider. */
public final class ChannelHooks {

  private ChannelHooks() {}

  /** Opens the channel behind a {@code DatagramSocket}, in place of the JDK's own provider. */
  public static DatagramChannel ofDatagramSocket(SelectorProvider real) throws Throwable {
    if (Running.process() != null) {
      return Sockets.datagramChannel();
    }
    try {
      return (DatagramChannel)
          real.getClass().getMethod("openUninterruptibleDatagramChannel").invoke(real);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }

  /** Returns the provider of asynchronous channels; null if the caller is not simulated. */
  public static AsynchronousChannelProvider asynchronousProvider() {
    return Running.process() == null ? null : AsynchronousProvider.INSTANCE;
  }

  /** Returns a service that watches folders; null if the caller is not simulated. */
  public static WatchService watchService() {
    return Running.process() == null ? null : new FolderWatcher();
  }

  /**
   * Registers a folder with a simulated watch service; returns null if the service is the JDK's
   * own.
   */
  public static WatchKey watch(Path folder, WatchService service, WatchEvent.Kind<?>[] kinds)
      throws IOException {
    return service instanceof FolderWatcher watcher ? watcher.register(folder, kinds) : null;
  }
}
