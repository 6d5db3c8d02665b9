package dev.ordeal.simulator.hook;

import dev.ordeal.simulator.process.ForceRequest;
import dev.ordeal.simulator.process.SimulatedProcess;
import dev.ordeal.simulator.thread.CurrentLoop;
import java.io.FileDescriptor;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Knows which part of which file is mapped at an address. */
public final class MappingHooks {
  /** The flag of the JDK for memory whose changes never reach the file. */
  private static final int MAP_PRIVATE = 2;

  private record Mapping(WrittenFile file, Path name, long position, long length, int protection) {}

  /** An entry stays until its address is mapped again, since any thread may unmap it. */
  private static final NavigableMap<Long, Mapping> BY_ADDRESS = new TreeMap<>();

  private MappingHooks() {}

  /** Learns of a new mapping, and returns its address. */
  public static long mapped(
      long address, Object mapper, FileDescriptor file, int protection, long position, long length)
      throws IOException {
    if (CurrentLoop.isInSandbox()) {
      ContainerHooks.files()
          .mapped(
              address,
              FileOfJvm.of(file).number(),
              protection == WriteHooks.MAP_READ_WRITE,
              position,
              length);
    } else if (Running.process() != null) {
      Path name = FileOfJvm.of(file).name();
      BY_ADDRESS.subMap(address, address + length).clear();
      BY_ADDRESS.put(
          address, new Mapping(WrittenFile.of(file), name, position, length, protection));
    }
    return address;
  }

  /** Forces this memory; returns false if no program has mapped it. */
  static boolean force(SimulatedProcess process, long address, long length) throws IOException {
    Map.Entry<Long, Mapping> entry = BY_ADDRESS.floorEntry(address);
    if (entry == null || address >= entry.getKey() + entry.getValue().length()) {
      return false;
    }
    Mapping mapping = entry.getValue();
    if (mapping.protection() != MAP_PRIVATE) {
      WrittenFile file = mapping.file();
      long from = mapping.position() + address - entry.getKey();
      process.disk().times().change(file.identity(), process.wallNanos());
      process
          .disk()
          .force(new ForceRequest(mapping.name(), file.key(), from, from + length, false));
    }
    return true;
  }
}
