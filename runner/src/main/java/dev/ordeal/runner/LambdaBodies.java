package dev.ordeal.runner;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the methods behind the lambdas and method references of a class, in its file (JVMS 4.4).
 */
final class LambdaBodies {

  /** A method, with the name of its class. */
  record Body(String type, String method, String descriptor) {}

  private LambdaBodies() {}

  static List<Body> of(Class<?> type) throws IOException {
    String name = "/" + type.getName().replace('.', '/') + ".class";
    try (InputStream file = type.getResourceAsStream(name)) {
      if (file == null) {
        throw new IOException("cannot find the class file " + name);
      }
      return of(new DataInputStream(new ByteArrayInputStream(file.readAllBytes())));
    }
  }

  private static List<Body> of(DataInputStream in) throws IOException {
    in.skipNBytes(8); // Magic number and version.
    String[] texts = new String[in.readUnsignedShort()];
    int[] first = new int[texts.length];
    int[] second = new int[texts.length];
    List<Integer> handled = new ArrayList<>();
    int index = 1;
    while (index < texts.length) {
      int tag = in.readByte();
      switch (tag) {
        case 1 -> texts[index] = in.readUTF();
        case 5, 6 -> in.skipNBytes(8);
        case 7, 8, 16, 19, 20 -> first[index] = in.readUnsignedShort();
        case 15 -> {
          in.skipNBytes(1);
          handled.add(in.readUnsignedShort());
        }
        default -> {
          first[index] = in.readUnsignedShort();
          second[index] = in.readUnsignedShort();
        }
      }
      index += tag == 5 || tag == 6 ? 2 : 1; // A long or a double takes two entries.
    }
    return handled.stream()
        .map(member ->
            new Body(
                texts[first[first[member]]].replace('/', '.'),
                texts[first[second[member]]],
                texts[second[second[member]]]))
        .toList();
  }
}
