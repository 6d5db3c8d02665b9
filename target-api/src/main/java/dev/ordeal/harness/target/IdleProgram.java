package dev.ordeal.harness.target;

import dev.ordeal.simulator.Architecture;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;
import tools.jackson.databind.node.ObjectNode;

/**
 * A static program that only waits. It keeps the container of the tests running, whose image may
 * have neither {@code sleep} nor a C library.
 */
public final class IdleProgram {
  public static final String PATH = "/.ordeal-idle";

  /** {@code mov eax, 34; syscall; jmp} to the start: {@code pause} in a loop. */
  private static final String AMD64 = "b822000000" + "0f05" + "ebf7";

  /**
   * {@code mov x0..x3, 0; mov x8, 73; svc 0; b} to the start: {@code ppoll} of nothing in a loop.
   */
  private static final String ARM64 =
      "000080d2010080d2020080d2030080d2" + "280980d2" + "010000d4" + "faffff17";

  private static final long ADDRESS = 0x400000;
  private static final short HEADER = 64;
  private static final short SEGMENT_HEADER = 56;

  private IdleProgram() {}

  /** Returns its ELF file, which has one segment; see elf(5). */
  public static byte[] of(Architecture processor) {
    boolean isAmd = processor == Architecture.AMD64;
    byte[] code = HexFormat.of().parseHex(isAmd ? AMD64 : ARM64);
    int size = HEADER + SEGMENT_HEADER + code.length;
    ByteBuffer file = ByteBuffer.allocate(size).order(ByteOrder.LITTLE_ENDIAN);
    file.put(new byte[] {0x7f, 'E', 'L', 'F', 2, 1, 1}).position(16);
    // Type, machine and version; entry point, and where the segment's header is.
    file.putShort((short) 2).putShort((short) (isAmd ? 62 : 183)).putInt(1);
    file.putLong(ADDRESS + size - code.length).putLong(HEADER).putLong(0).putInt(0);
    file.putShort(HEADER).putShort(SEGMENT_HEADER).putShort((short) 1).position(HEADER);
    // The whole file is loaded, readable and executable.
    file.putInt(1).putInt(5).putLong(0).putLong(ADDRESS).putLong(ADDRESS);
    return file.putLong(size).putLong(size).putLong(0x10000).put(code).array();
  }

  /** Changes the keys of a Compose service so that its container only waits for commands. */
  public static void replaceCommandOf(ObjectNode service) {
    service.remove("command");
    service.putArray("entrypoint").add(PATH);
    service.putObject("healthcheck").put("disable", true);
  }
}
