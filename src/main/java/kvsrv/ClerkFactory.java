package kvsrv;

import labrpc.ClientEnd;

/** Creates Lab 2's clerks. The tester passes {@code Clerk::new}. */
@FunctionalInterface
public interface ClerkFactory {

  /**
   * Creates a clerk.
   *
   * @param server the server's RPC endpoint
   */
  VersionedStore make(ClientEnd server);
}
