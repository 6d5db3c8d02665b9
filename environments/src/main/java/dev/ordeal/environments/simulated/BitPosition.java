package dev.ordeal.environments.simulated;

/**
 * The position of one bit on a disk.
 *
 * @param file the name of the file
 * @param offset the offset of the byte in the file
 * @param bit the bit of the byte, from 0
 */
record BitPosition(String file, int offset, int bit) {
  @Override
  public String toString() {
    return "bit " + bit + " of byte " + offset + " of " + file;
  }
}
