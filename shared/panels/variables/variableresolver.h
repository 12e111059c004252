#pragma once

#include "base/timerange.h"
#include "panels/queries/datasourcelist.h"
#include "panels/variables/variablechoice.h"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace mdash {

/// What the values of a dashboard's variables depend on besides the dashboard.
struct VariableContext
{
    std::map<std::string, std::vector<std::string>> requested; // what the viewer chose, by name
    DataSourceList sources;
    TimeRange range;
    bool mayQuery = false; // the viewer may send query text: what he types is trusted
    const Scope *builtIns = nullptr; // outlives the resolver
    std::vector<std::string> changed{}; // variables that have a new value on an open page
    bool hasTimeChanged = false; // an open page refreshes, or has another range
};

/// A variable on its way to a value.
struct ResolvedVariable
{
    enum class State { Waiting, Asked, Ready, Failed };
    State state = State::Waiting;
    std::vector<VariableOption> options;
    VariableChoice choice;
    UserText error; // of Failed, as a sentence
    bool isReset = false; // a requested value was dropped, because it is no longer an option
    bool hasChanged = false; // its value may differ from the one that the page shows
    bool isCut = false; // the data source has more values than it returned

    [[nodiscard]] bool isDone() const { return state == State::Ready || state == State::Failed; }
};

/// A question to a data source whose answer are the values of a query variable.
struct VariableQuestion
{
    std::size_t index = 0; // of the variable
    DataSourceEntry source;
    std::string query; // JSON: a string or the query object, variables replaced
};

/// Resolves the variables of one dashboard in the order that their definitions demand. Independent ones are asked for
/// together. Variables that refer to each other in a circle fail, as does what cannot be asked; the others go on.
/// Asks nobody itself: the caller takes the questions and gives the answers. One thread.
class VariableResolver
{
public:
    VariableResolver(DashboardModelPtr dashboard, VariableContext context);

    /// Resolves what needs no answer, and gives what can be asked now; each question is given once.
    [[nodiscard]] std::vector<VariableQuestion> advance();
    /// The values for the question of variable @p index, or why there are none. Call advance() afterwards.
    void answer(std::size_t index, const Result<std::vector<std::string>> &values);

    [[nodiscard]] const std::vector<ResolvedVariable> &variables() const { return m_resolved; }
    [[nodiscard]] bool isDone() const;
    /// True if every variable that @p names mentions has a value, or failed, or is none.
    [[nodiscard]] bool isDone(const std::vector<std::string> &names, qint64 section = 0) const;
    /// Values of what is resolved and holds in @p section, over the built-ins.
    [[nodiscard]] const Scope &scope(qint64 section = 0) const;
    /// By VariableModel::key.
    [[nodiscard]] std::optional<std::size_t> indexOf(std::string_view key) const;
    /// The variable that @p name means in @p section: its own, or one further out.
    [[nodiscard]] std::optional<std::size_t> meantBy(std::string_view name, qint64 section) const;
    /// The values that a repeat over @p name makes: those chosen, or every option for All. nullopt if it has none (yet).
    [[nodiscard]] std::optional<std::vector<ScopeValue>> repeatValues(std::string_view name, qint64 section = 0) const;
    /// What asks for the labels that ad-hoc filter @p index can name or, with @p label, for the values of that one.
    /// Fails with InvalidInput if @p label is none, else as finding a data source does.
    [[nodiscard]] Result<VariableQuestion> filterQuestion(std::size_t index, const std::string &label) const;

private:
    [[nodiscard]] qint64 outerOf(qint64 section) const;
    void findCircles();
    [[nodiscard]] bool dependenciesDone(std::size_t index) const;
    void start(std::size_t index, std::vector<VariableQuestion> &questions);
    [[nodiscard]] Result<DataSourceEntry> sourceOf(const VariableModel &variable) const;
    [[nodiscard]] Result<VariableQuestion> questionOf(std::size_t index) const;
    [[nodiscard]] bool repeatsTyped(const VariableModel &variable, const VariableChoice &choice) const;
    [[nodiscard]] std::optional<std::vector<std::string>> requestedOf(const VariableModel &variable) const;
    void revalidate(std::size_t index);
    void settle(std::size_t index, Result<std::vector<VariableOption>> options);
    [[nodiscard]] std::string automaticInterval(const VariableModel &variable) const;

    DashboardModelPtr m_dashboard;
    VariableContext m_context;
    std::vector<std::vector<std::size_t>> m_dependencies;
    std::vector<ResolvedVariable> m_resolved;
    std::map<qint64, Scope> m_scopes; // by section, each behind those within it; 0 is the dashboard
    std::map<qint64, qint64> m_outerSections;
    std::map<std::pair<qint64, std::string_view>, std::size_t> m_indexes; // by section and name
};

} // namespace mdash
