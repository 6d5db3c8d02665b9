// needs org.apache.sshd:sshd-sftp:2.16.0
package servers;

import dev.ordeal.harness.target.ClientView;
import java.io.IOException;
import java.nio.file.*;
import java.util.*;
import org.apache.sshd.client.SshClient;
import org.apache.sshd.client.config.hosts.HostConfigEntryResolver;
import org.apache.sshd.common.file.virtualfs.VirtualFileSystemFactory;
import org.apache.sshd.common.keyprovider.KeyIdentityProvider;
import org.apache.sshd.server.SshServer;
import org.apache.sshd.server.keyprovider.SimpleGeneratorHostKeyProvider;
import org.apache.sshd.sftp.client.*;
import org.apache.sshd.sftp.server.SftpSubsystemFactory;

/** SFTP over asynchronous channels, with a folder for each number. */
public class Sshd extends org.example.servers.Server {
  public static class Node {
    public static void main(String[] arguments) throws Exception {
      SshServer server = SshServer.setUpDefaultServer();
      server.setPort(PORT);
      server.setKeyPairProvider(new SimpleGeneratorHostKeyProvider(Path.of("data/key")));
      server.setPublickeyAuthenticator(null);
      server.setPasswordAuthenticator((user, password, session) -> password.equals("secret"));
      Path root = Files.createDirectories(Path.of("data/items")).toAbsolutePath();
      server.setFileSystemFactory(new VirtualFileSystemFactory(root));
      server.setSubsystemFactories(List.of(new SftpSubsystemFactory()));
      server.start();
      Thread.currentThread().join();
    }
  }

  public Connection connect(ClientView view) throws Exception {
    SshClient client = SshClient.setUpDefaultClient();
    // Keeps it from the user's own configuration and keys.
    client.setHostConfigEntryResolver(HostConfigEntryResolver.EMPTY);
    client.setKeyIdentityProvider(KeyIdentityProvider.EMPTY_KEYS_PROVIDER);
    client.addPasswordIdentity("secret");
    client.start();
    var session = client.connect("user", view.address("client").host(), PORT).verify(1000).getSession();
    session.auth().verify(1000);
    SftpClient files = SftpClientFactory.instance().createSftpClient(session);
    return new Connection() {
      public void add(long number) throws IOException { files.mkdir("/" + number); }

      public List<Long> read() throws IOException {
        return files.readEntries("/").stream().map(SftpClient.DirEntry::getFilename)
            .filter(name -> !name.startsWith(".")).map(Long::valueOf).toList();
      }

      public void close() { client.close(true); }
    };
  }
}
