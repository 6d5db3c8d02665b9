import java.net.ServerSocket;
import java.net.Socket;
import java.util.Objects;
import org.springframework.dao.DataAccessException;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.ValueOperations;

/** Gives each connection the next number from Redis, with INCR or with GET and SET. */
public class Tickets {
  public static void main(String[] arguments) throws Exception {
    var redis = new LettuceConnectionFactory(new RedisStandaloneConfiguration("cache"));
    redis.start();
    var values = new StringRedisTemplate(redis).opsForValue();
    try {
      values.get("tickets");
    } catch (DataAccessException e) {
      System.out.println("Redis has not started yet");
    }
    var server = new ServerSocket(80);
    while (true) {
      Socket client = server.accept();
      new Thread(() -> answer(client, values, arguments[0].equals("atomic"))).start();
    }
  }

  private static void answer(Socket client, ValueOperations<String, String> values, boolean atomic) {
    try (client) {
      if (client.getInputStream().read() < 0) {
        return;
      }
      int next;
      if (atomic) {
        next = values.increment("tickets").intValue();
      } else {
        next = Integer.parseInt(Objects.requireNonNullElse(values.get("tickets"), "0")) + 1;
        values.set("tickets", "" + next);
      }
      client.getOutputStream().write(next);
    } catch (Exception e) {
      e.printStackTrace();
    }
  }
}
