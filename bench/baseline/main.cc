// `measure` for the baseline commit: see CMakeLists.txt.
#include "../ours/options.h"
#include "../ours/runs.h"

int main(int argc, char** argv) {
  using namespace gossipod::bench;
  const auto options = Options::parse(argc, argv);
  if (!options) return 2;
  if (options->what() == "broadcast") {
    run_broadcast(*options);
  } else if (options->what() == "cluster") {
    run_cluster(*options);
  } else if (options->what() == "reliable") {
    run_reliable(*options);
  } else {
    return 2;
  }
  return 0;
}
