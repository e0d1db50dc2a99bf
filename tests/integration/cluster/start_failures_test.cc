// A start that lacks descriptors or threads returns an error, and a later one succeeds.
#include <gossipod/serf.h>
#include <pthread.h>
#include <sys/resource.h>

#include "cluster/loop/shared_loop.h"
#include "integration/cluster/world.h"

namespace gossipod::test {
namespace {

// RLIMIT_NPROC does not apply to root, but nobody can allocate such a stack.
class NoMoreThreads {
 public:
  NoMoreThreads() {
    pthread_attr_t huge;
    pthread_getattr_default_np(&before_);
    pthread_attr_init(&huge);
    pthread_attr_setstacksize(&huge, SIZE_MAX / 4 * 3);
    EXPECT_EQ(pthread_setattr_default_np(&huge), 0);
  }
  ~NoMoreThreads() { pthread_setattr_default_np(&before_); }

 private:
  pthread_attr_t before_{};
};

template <class T>
bool is_system_error(const Result<T>& result) {
  return !result && result.error().code == Errc::system;
}

TEST(StartFailures, WithoutDescriptors) {
  const Config config = built(quick("a"));
  rlimit before{};
  ASSERT_EQ(::getrlimit(RLIMIT_NOFILE, &before), 0);
  rlimit few{3, before.rlim_max};
  for (bool has_started = false; !has_started; ++few.rlim_cur) {
    ASSERT_EQ(::setrlimit(RLIMIT_NOFILE, &few), 0);
    EXPECT_NO_THROW(has_started = Gossipod::start(config).has_value());
    ASSERT_EQ(::setrlimit(RLIMIT_NOFILE, &before), 0);
    ASSERT_LT(few.rlim_cur, 200U);
  }
  EXPECT_GT(few.rlim_cur, 4U);
}

TEST(StartFailures, WithoutAThreadForTheLoop) {
  const NoMoreThreads limit;
  EXPECT_TRUE(is_system_error(Gossipod::start(built(quick("a")))));
}

TEST(StartFailures, WithoutAThreadForHandlersOrFiles) {
  const auto shared = *cluster::SharedLoop::start(body());
  Parts parts;
  parts.loop = std::shared_ptr<Loop>{shared, &shared->loop()};
  const Config config = built(quick("a"));
  {
    const NoMoreThreads limit;
    serf::Options options;
    options.keyring_path = testing::TempDir() + "unwritten-keyring";
    EXPECT_TRUE(is_system_error(Serf::start(config, options, nullptr, parts)));
    parts.handler = std::make_shared<Recorder>();
    EXPECT_TRUE(is_system_error(Gossipod::start(config, parts)));
  }
  EXPECT_TRUE(Gossipod::start(config, parts));
}

}  // namespace
}  // namespace gossipod::test
