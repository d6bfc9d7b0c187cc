package libraries;

import labkit.junit.SimulatedTest;
import org.apache.commons.pool2.BasePooledObjectFactory;
import org.apache.commons.pool2.PooledObject;
import org.apache.commons.pool2.impl.DefaultPooledObject;
import org.apache.commons.pool2.impl.GenericObjectPool;

class PoolBugTest {

  private static final class Factory extends BasePooledObjectFactory<Object> {
    @Override
    public Object create() {
      return new Object();
    }

    @Override
    public PooledObject<Object> wrap(Object object) {
      return new DefaultPooledObject<>(object);
    }
  }

  @SimulatedTest
  void invalidatingAnObjectUnblocksAWaitingBorrower() throws Exception {
    GenericObjectPool<Object> pool = new GenericObjectPool<>(new Factory());
    pool.setMaxTotal(1);
    Object broken = pool.borrowObject();
    Concurrently.run(
        pool::borrowObject,
        () -> {
          Thread.sleep(1000);
          pool.invalidateObject(broken);
        });
  }
}
