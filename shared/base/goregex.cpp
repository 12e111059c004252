#include "base/goregex.h"

#include "base/computation.h"
#include "base/regexbudget.h"
#include "base/utf8.h"

#include <re2/re2.h>
#include <re2/set.h>

#include <algorithm>
#include <mutex>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::size_t maxGoPatternLength = 64 * 1024;
constexpr std::int64_t maxRe2Memory = 32 << 20;
constexpr std::size_t maxRe2Work = 1'000'000'000; // instructions × bytes of the subject

/// RE2 does not survive an exception from operator new, and its patterns are shared. It has limits of its own.
std::optional<Computation> suspendLimits()
{
    return Computation::current() ? std::make_optional<Computation>(Computation::Limits{}) : std::nullopt;
}

std::unique_ptr<RE2> compileRe2(const std::string &source, std::int64_t memory)
{
    RE2::Options options;
    options.set_log_errors(false);
    options.set_max_mem(std::min(memory, maxRe2Memory));
    return std::make_unique<RE2>(source, options);
}

std::unique_ptr<RE2> compileAsGo(std::string source)
{
    // The automaton may grow to this size during matching, and thousands of patterns are cached.
    const auto defaultMemory = static_cast<std::int64_t>((128u << 10) + 2'048 * source.size());
    auto regex = compileRe2(source, defaultMemory);
    if (regex->error_code() == RE2::ErrorBadPerlOp) { // Go also accepts (?<name>…), but Debian's RE2 needs (?P<name>…)
        static const RE2 upToNamedGroup(R"(((?s:\\Q.*?\\E|\\.|\[\^?\]?(?:\[:\w+:\]|\\.|[^\]])*\]))|(\(\?)<\w)");
        re2::StringPiece rest(source), skipped, opening;
        std::vector<std::size_t> places;
        while (RE2::FindAndConsume(&rest, upToNamedGroup, &skipped, &opening)) {
            if (!opening.empty())
                places.push_back(static_cast<std::size_t>(opening.data() - source.data()) + opening.size());
        }
        std::for_each(places.rbegin(), places.rend(), [&](std::size_t position) { source.insert(position, 1, 'P'); });
        regex = compileRe2(source, defaultMemory);
    }
    return regex->error_code() == RE2::ErrorPatternTooLarge ? compileRe2(source, maxRe2Memory) : std::move(regex);
}

/// Stops a pattern that backtracks on every alert from occupying its threads. Slow matches share a budget of two seconds per minute.
class BacktrackingAllowance
{
public:
    [[nodiscard]] RegexBudget::Micros remaining()
    {
        const std::lock_guard lock(m_mutex);
        if (const auto now = std::chrono::steady_clock::now(); now >= m_renewal) {
            m_renewal = now + std::chrono::minutes(1);
            m_remaining = std::chrono::seconds(2);
        }
        return m_remaining;
    }
    void spend(RegexBudget::Micros time)
    {
        constexpr std::chrono::milliseconds slow(5);
        const std::lock_guard lock(m_mutex);
        if (time > slow)
            m_remaining -= time;
    }

private:
    std::mutex m_mutex;
    std::chrono::steady_clock::time_point m_renewal;
    RegexBudget::Micros m_remaining{};
};

} // namespace

struct GoRegex::Compiled
{
    std::string pattern;
    std::unique_ptr<RE2> re2; // null if the fallback is used
    std::optional<Regex> fallback;
    mutable BacktrackingAllowance allowance;

    [[nodiscard]] std::size_t instructions() const { return re2 ? static_cast<std::size_t>(re2->ProgramSize()) : pattern.size(); }
    [[nodiscard]] bool isTooLong(std::string_view subject) const { return instructions() * subject.size() > maxRe2Work; }

    [[nodiscard]] Result<std::optional<RegexMatch>> matchByFallback(std::string_view subject, std::size_t from) const
    {
        const RegexBudget::Micros budget = allowance.remaining();
        RegexBudget watch(budget);
        auto found = fallback->match(subject, from);
        allowance.spend(budget - watch.remaining());
        if (watch.hasFailed())
            return tl::unexpected(regexLimitError(pattern));
        return found;
    }
};

Result<GoRegex> GoRegex::compile(std::string_view pattern, Extent extent)
{
    const auto unlimited = suspendLimits();
    if (pattern.size() > maxGoPatternLength)
        return fail(ErrorCode::InvalidInput,
                    userText("regex.tooLong", u"regular expression: at most %1 bytes are accepted"_s, maxGoPatternLength));
    auto compiled = std::make_shared<Compiled>();
    compiled->pattern = pattern;
    const std::string source = extent == Extent::WholeSubject ? "^(?:" + compiled->pattern + ")$" : compiled->pattern;
    auto regex = compileAsGo(source);
    if (regex->ok())
        compiled->re2 = std::move(regex);
    else if (auto fallback = Regex::compile(source))
        compiled->fallback = *std::move(fallback);
    else
        return fail(ErrorCode::InvalidInput, userText("regex.invalid", u"regular expression: %1"_s, fromUtf8(regex->error()).left(120)));
    return GoRegex(std::move(compiled));
}

Result<bool> GoRegex::matches(std::string_view subject) const
{
    const auto unlimited = suspendLimits();
    if (m_compiled->fallback || m_compiled->isTooLong(subject))
        return match(subject).map([](const std::optional<RegexMatch> &found) { return found.has_value(); });
    return m_compiled->re2->Match({subject.data(), subject.size()}, 0, subject.size(), RE2::UNANCHORED, nullptr, 0);
}

Result<std::optional<RegexMatch>> GoRegex::match(std::string_view subject, std::size_t from) const
{
    const auto unlimited = suspendLimits();
    if (m_compiled->fallback)
        return m_compiled->matchByFallback(subject, from);
    if (m_compiled->isTooLong(subject))
        return tl::unexpected(regexLimitError(m_compiled->pattern));
    const re2::StringPiece text(subject.data() ? subject.data() : "", subject.size());
    const int count = m_compiled->re2->NumberOfCapturingGroups() + 1;
    std::vector<re2::StringPiece> groups(static_cast<std::size_t>(count));
    if (from > text.size() || !m_compiled->re2->Match(text, from, text.size(), RE2::UNANCHORED, groups.data(), count))
        return std::nullopt;
    RegexMatch found;
    found.begin = static_cast<std::size_t>(groups.front().data() - text.data());
    found.end = found.begin + groups.front().size();
    for (const re2::StringPiece &group : groups)
        found.groups.push_back(group.data() ? std::optional(std::string_view(group.data(), group.size())) : std::nullopt);
    return found;
}

GoRegex::Set GoRegex::setOf(const std::vector<GoRegex> &patterns)
{
    const auto unlimited = suspendLimits();
    std::size_t instructions = 0;
    for (const GoRegex &each : patterns)
        instructions += each.m_compiled->instructions() + each.m_compiled->pattern.size(); // RE2 does not count a literal prefix
    RE2::Options options;
    options.set_log_errors(false);
    options.set_max_mem(std::min(static_cast<std::int64_t>((128u << 10) + 1'024 * instructions), maxRe2Memory));
    const auto set = std::make_shared<RE2::Set>(options, RE2::UNANCHORED);
    const auto add = [&](const GoRegex &each) { return set->Add(each.m_compiled->re2->pattern(), nullptr) >= 0; };
    const bool isCompiled = std::ranges::all_of(patterns, add) && set->Compile();
    return [set, isCompiled, instructions](std::string_view subject) -> std::optional<std::vector<int>> {
        const auto unlimitedMatch = suspendLimits();
        if (!isCompiled || instructions * subject.size() > maxRe2Work)
            return std::nullopt;
        std::vector<int> found;
        RE2::Set::ErrorInfo error{};
        set->Match({subject.data() ? subject.data() : "", subject.size()}, &found, &error);
        return error.kind == RE2::Set::kNoError ? std::optional(std::move(found)) : std::nullopt;
    };
}

std::optional<std::size_t> GoRegex::groupNamed(std::string_view name) const
{
    if (m_compiled->fallback)
        return m_compiled->fallback->groupNamed(name);
    const auto &names = m_compiled->re2->NamedCapturingGroups();
    const auto found = names.find(std::string(name));
    return found == names.end() ? std::nullopt : std::optional(static_cast<std::size_t>(found->second));
}

bool GoRegex::usesFallback() const
{
    return m_compiled->fallback.has_value();
}

std::size_t GoRegex::weight() const
{
    return 2'048 + 3 * m_compiled->pattern.size() + 16 * m_compiled->instructions();
}

} // namespace mdash
