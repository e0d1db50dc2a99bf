#include "app/reference.h"

#include "app/agent/config/settings.h"
#include "app/options/front_ends.h"
#include "app/text/event_json.h"

namespace gossipod::app {

std::string option_reference() {
  const auto spelling = [](const Spelling& given) {
    return given.name.empty() ? Json{{"omitted_because", given.omitted_because}}
                              : Json{{"name", given.name}};
  };
  Json json;
  for (const options::Option& option : options::all()) {
    json["library"].push_back(
        {{"name", option.name},
         {"kind", name_of(option.kind)},
         {"group", option.group},
         {"default", option.default_text()},
         {"range", option.range_text()},
         {"choices", std::vector(option.choices.begin(), option.choices.end())},
         {"help", option.help},
         {"node", spelling(node_flag_of(option))},
         {"agent", spelling(agent_key_of(option))}});
  }
  for (const agent::Setting& setting : agent::all_settings()) {
    if (setting.option() != nullptr) continue;
    json["agent"].push_back({{"name", setting.key},
                             {"kind", setting.kind()},
                             {"group", setting.group},
                             {"default", setting.default_text()},
                             {"range", setting.range_text()},
                             {"help", setting.help},
                             {"flag", setting.flag_name()}});
  }
  return json.dump(2) + "\n";
}

}  // namespace gossipod::app
