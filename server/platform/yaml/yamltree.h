#pragma once

#include "base/json.h"
#include "base/memorybudget.h"

#include <deque>
#include <map>
#include <set>
#include <unordered_map>

namespace mdash {

/// A parsed value. Aliases share nodes, so a node may even contain itself.
struct YamlNode
{
    enum class Kind : char { Null, Scalar, List, Mapping };

    Kind kind = Kind::Null;
    bool isQuoted = false; // a quoted scalar is always a string
    bool hasAnchor = false; // on itself or below
    bool isBlockMapping = false; // written without braces
    int line = 0; // of a scalar, from 1; in JSON only of a key, and 0 if there is only one line
    std::string text{}; // of a scalar
    std::vector<const YamlNode *> children{}; // for a mapping: key, value, key, value, …
};

struct YamlSyntaxError : std::exception
{
    YamlSyntaxError(int at, UserText cause) : line(at), reason(std::move(cause)) {}

    int line;
    UserText reason;
};

/// Owns the nodes of one file. They take a sixth of the memory of yaml-cpp's own nodes, and are charged to a budget while they are parsed.
class YamlTree
{
public:
    explicit YamlTree(const MemoryBudget &budget) : m_budget(budget), m_memory(budget) {}

    /// The root of the one document in @p text, which may also be JSON. Fails if the budget is exceeded. Throws YamlSyntaxError, also for
    /// what yaml-cpp would accept although a part of the text is lost.
    [[nodiscard]] Result<const YamlNode *> parse(std::string_view text, int firstLine);
    /// Ends parsing. Until then, each node is also charged for the memory that its readers will need, which limits the number of nodes.
    void finish();

    /// Records that a reader has asked @p mapping for @p key.
    void recordKey(const YamlNode &mapping, std::string_view key);
    [[nodiscard]] QStringList recordedKeys(const YamlNode &mapping) const;

    static constexpr std::size_t maxWarnings = 100;
    std::map<QString, UserText> warnings; // by field; see YamlValue::warn()

private:
    class Builder;

    [[nodiscard]] Result<YamlNode *> add(YamlNode node);
    [[nodiscard]] Result<const YamlNode *> addJson(const JsonValue &json, std::deque<int> &keyLines);

    const MemoryBudget m_budget;
    const MemoryCharge m_memory;
    std::deque<YamlNode> m_nodes;
    std::set<std::string, std::less<>> m_keyNames;
    std::unordered_map<const YamlNode *, std::vector<const std::string *>> m_recordedKeys;
};

} // namespace mdash
