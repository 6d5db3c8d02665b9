package dev.ordeal.simulator.linux.ptrace;

import java.util.OptionalInt;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

/** Decodes the few instructions of arm64 that the tracer must know. Fields have Arm's names. */
record Arm64Instruction(int bits) {
  static final int SVC = 0xd400_0001;

  /** As an address, this number stands for the stack pointer instead. */
  static final int ZERO_REGISTER = 31;

  int rt() {
    return register(0);
  }

  int rn() {
    return register(5);
  }

  private int rt2() {
    return register(10);
  }

  /** In an exclusive store, this register gets the status. */
  int rm() {
    return register(16);
  }

  private int register(int shift) {
    return (bits >> shift) & 31;
  }

  private boolean is(int mask, int pattern) {
    return (bits & mask) == pattern;
  }

  /** Matches mrs of cntvct_el0 and cntvctss_el0. */
  boolean readsCounter() {
    return is(0xffff_ff60, 0xd53b_e040);
  }

  /** Matches mrs of cntfrq_el0. */
  boolean readsFrequency() {
    return is(0xffff_ffe0, 0xd53b_e000);
  }

  /** Matches bl and blr. */
  boolean calls() {
    return is(0xfc00_0000, 0x9400_0000) || is(0xffff_fc1f, 0xd63f_0000);
  }

  /** Matches stxr, stxp and their variants. */
  boolean storesExclusively() {
    return is(0x3fe0_0000, 0x0800_0000) || storesExclusivePair();
  }

  private boolean storesExclusivePair() {
    return is(0xbfe0_0000, 0x8820_0000);
  }

  /** Returns what an exclusive store writes. */
  byte[] stored(IntToLongFunction registers) {
    int size = 1 << (bits >>> 30);
    byte[] data = new byte[storesExclusivePair() ? 2 * size : size];
    for (int i = 0; i < data.length; i++) {
      int source = i < size ? rt() : rt2();
      long value = source == ZERO_REGISTER ? 0 : registers.applyAsLong(source);
      data[i] = (byte) (value >> (i % size * Byte.SIZE));
    }
    return data;
  }

  /** Returns the registers that it compares, or from which it computes an address. */
  IntStream comparedOrAddressing() {
    if (is(0x7c00_0000, 0x3400_0000)) { // cbz, cbnz, tbz, tbnz
      return IntStream.of(rt());
    }
    if (is(0x3f00_0000, 0x2b00_0000) // adds and subs, and so cmp, of two registers
        || is(0x7f00_0000, 0x6a00_0000) // ands, tst
        || is(0x3fe0_0800, 0x3a40_0000) // ccmp
        || is(0x3b20_0c00, 0x3820_0800)) { // ldr and str with an index
      return IntStream.of(rn(), rm());
    }
    boolean comparesWithConstant =
        is(0x3f80_0000, 0x3100_0000)
            || is(0x7f80_0000, 0x7200_0000)
            || is(0x3fe0_0800, 0x3a40_0800);
    return comparesWithConstant || accessesMemory() ? IntStream.of(rn()) : IntStream.empty();
  }

  /** Returns the first general register that it loads or stores. */
  OptionalInt loadedOrStored() {
    boolean isOfVector = is(0x0400_0000, 0x0400_0000);
    return accessesMemory() && !isOfVector && rt() != ZERO_REGISTER
        ? OptionalInt.of(rt())
        : OptionalInt.empty();
  }

  /** Leaves out the loads of constants beside the code. */
  private boolean accessesMemory() {
    return is(0x0a00_0000, 0x0800_0000) && !is(0x3b00_0000, 0x1800_0000);
  }
}
