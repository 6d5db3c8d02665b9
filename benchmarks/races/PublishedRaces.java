package org.example.published;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.Gson;
import dev.ordeal.harness.junit.SimulationTest;
import dev.ordeal.harness.world.World;
import java.io.File;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import org.apache.commons.io.FileUtils;
import org.apache.commons.pool2.BasePooledObjectFactory;
import org.apache.commons.pool2.PooledObject;
import org.apache.commons.pool2.impl.DefaultPooledObject;
import org.apache.commons.pool2.impl.GenericObjectPool;
import org.junit.jupiter.api.io.TempDir;

/** Races that libraries have reported and fixed. No test steers its threads. */
class PublishedRaces {
  private static void together(Callable<Object> one, Callable<Object> other) throws Exception {
    for (var each : Executors.newFixedThreadPool(2).invokeAll(List.of(one, other))) {
      each.get();
    }
  }

  /** IO-280: two threads write into a folder that does not exist yet. */
  @SimulationTest
  void commons_io(World world, @TempDir File folder) throws Exception {
    together(() -> write(folder + "/out/a"), () -> write(folder + "/out/b"));
  }

  private static Object write(String name) throws Exception {
    FileUtils.writeStringToFile(new File(name), "text", "UTF-8");
    return name;
  }

  /** An object that comes back while the pool closes is never destroyed. */
  @SimulationTest
  void commons_pool(World world) throws Exception {
    var pool = new GenericObjectPool<>(new BasePooledObjectFactory<Object>() {
      @Override public Object create() { return new Object(); }
      @Override public PooledObject<Object> wrap(Object object) { return new DefaultPooledObject<>(object); }
    });
    Object lent = pool.borrowObject();
    together(Executors.callable(() -> pool.returnObject(lent)), Executors.callable(pool::close));
    assertEquals(1, pool.getDestroyedCount());
  }

  static class Team { Player captain; }

  static class Player { Team team; }

  /** Gson 625: with cyclic types, a thread gets an adapter that another has not finished. */
  @SimulationTest
  void gson(World world) throws Exception {
    Gson gson = new Gson();
    together(() -> gson.fromJson("{captain:{}}", Team.class), () -> gson.fromJson("{team:{}}", Player.class));
  }
}
