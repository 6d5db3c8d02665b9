package dev.ordeal.simulator.programs;

import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.interfaces.RSAPublicKey;

/** Generates RSA keys. */
public final class Keys {
  private Keys() {}

  /** Prints the modulus of one key for each letter, which seeds its random numbers. */
  public static void main(String[] arguments) throws GeneralSecurityException {
    for (char letter : arguments[0].toCharArray()) {
      SecureRandom random = SecureRandom.getInstance("SHA1PRNG", "SUN");
      random.setSeed(letter);
      KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
      generator.initialize(512, random);
      System.out.println(
          "key " + ((RSAPublicKey) generator.generateKeyPair().getPublic()).getModulus());
    }
  }
}
