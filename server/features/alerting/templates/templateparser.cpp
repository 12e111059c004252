#include "features/alerting/templates/templateparser.h"

#include "base/utf8.h"
#include "features/alerting/templates/templatefunctions.h"
#include "features/alerting/templates/templatelexer.h"

#include <utility>

using namespace Qt::Literals::StringLiterals;

namespace mdash::tmpl {

namespace {

constexpr std::size_t maxTemplateLength = 1u << 20, maxVariables = 1'000;
constexpr int maxNestingDepth = 100;

class Parser
{
public:
    Parser(std::string_view text, const ParseOptions &options) : m_lexer(text), m_options(options) {}

    tl::expected<Template, Failure> read()
    {
        try {
            m_scope.names.insert(m_scope.names.end(), m_options.variables.begin(), m_options.variables.end());
            m_scope.slotCount = m_scope.names.size();
            std::vector<Statement> body = statements();
            if (!m_tokens.empty())
                throw Failure{userText("templates.unexpectedKeyword", u"unexpected %1 outside if, with, range or define"_s,
                                       std::string(peek().text))};
            return Template{{m_options.file, std::move(body), m_scope.slotCount, m_options.isBuiltIn}, std::move(m_definitions)};
        } catch (const Failure &failure) {
            return tl::unexpected(failure.line > 0 ? failure : here(failure.message));
        }
    }

private:
    struct Scope
    {
        std::vector<std::string_view> names{"$"}; // by slot
        std::size_t slotCount = 1;
        int loops = 0;
    };

    [[nodiscard]] Failure here(UserText message) const
    {
        return {std::move(message), m_lexer.line(), false, std::string(m_lexer.action()), m_options.file};
    }

    [[nodiscard]] const Token &peek(std::size_t ahead = 0) const { return m_tokens[std::min(m_at + ahead, m_tokens.size() - 1)]; }

    bool take(std::string_view text)
    {
        const bool exists = peek().text == text;
        m_at += exists ? 1 : 0;
        return exists;
    }

    [[noreturn]] void reject(const UserText &expected) const
    {
        throw Failure{userText("validation.expectedGot", u"expected %1, got %2"_s, expected, repairedUtf8(peek().text.substr(0, 60)))};
    }

    void expect(std::string_view text)
    {
        if (!take(text))
            reject(fromUtf8(text));
    }

    void descend()
    {
        if (++m_depth > maxNestingDepth)
            throw Failure{userText("templates.nestedTooDeeply", u"nested more than %1 levels deep"_s, maxNestingDepth)};
    }

    /// Parses up to an else or end, whose tokens stay unconsumed. No tokens remain at the end of the text.
    std::vector<Statement> statements()
    {
        descend();
        std::vector<Statement> all;
        for (m_tokens.clear(); !m_lexer.isOver(); m_tokens.clear()) {
            Segment segment = m_lexer.next();
            if (!segment.text.empty())
                all.push_back({Statement::Kind::Text, m_lexer.line(), std::string(segment.text)});
            m_tokens = std::move(segment.tokens);
            m_at = 0;
            if (m_tokens.empty())
                continue;
            if (peek().text == "end" || peek().text == "else")
                break;
            if (take("define"))
                define(templateName());
            else
                all.push_back(statement());
        }
        --m_depth;
        return all;
    }

    /// Parses the statements after the current action.
    std::vector<Statement> body()
    {
        expect("}}");
        const Failure unclosed =
            here(userText("templates.unclosedBlock", u"%1 is not closed: expected {{ end }}"_s, std::string(m_tokens.front().text)));
        std::vector<Statement> all = statements();
        if (m_tokens.empty())
            throw Failure(unclosed);
        return all;
    }

    std::string templateName()
    {
        const auto *name = peek().constant.as<std::string>();
        if (!name)
            reject(userText("expected.quotedTemplateName", u"a template name in quotes"_s));
        ++m_at;
        return *name;
    }

    void define(const std::string &name)
    {
        Scope outer = std::exchange(m_scope, {});
        std::vector<Statement> all = body();
        expect("end");
        expect("}}");
        m_definitions[name] =
            std::make_shared<const Definition>(Definition{m_options.file, std::move(all), m_scope.slotCount, m_options.isBuiltIn});
        m_scope = std::move(outer);
    }

    Statement statement()
    {
        using enum Statement::Kind;
        const std::string_view word = peek().text;
        if (word == "if" || word == "with" || word == "range")
            return choice();
        Statement created{Print, m_lexer.line()};
        if (take("break") || take("continue")) {
            if (m_scope.loops == 0)
                throw Failure{userText("templates.outsideRange", u"%1 is outside a range"_s, std::string(word))};
            created.kind = word == "break" ? Break : Continue;
        } else if (take("template") || take("block")) {
            created.kind = Template;
            created.text = templateName();
            if (peek().kind != Token::Kind::End)
                created.term = storedPipeline();
        } else {
            created.term = storedPipeline();
        }
        if (word == "block")
            define(created.text);
        else
            expect("}}");
        return created;
    }

    /// An `else if` chain is parsed as a list, so that its length does not count as nesting depth.
    Statement choice()
    {
        const std::size_t outerNames = m_scope.names.size();
        Statement created{Statement::Kind::Choice, m_lexer.line()};
        created.body.push_back(branch());
        while (created.body.back().kind != Statement::Kind::Else && take("else"))
            created.body.push_back(branch());
        expect("end");
        expect("}}");
        m_scope.names.resize(outerNames);
        return created;
    }

    Statement branch()
    {
        using enum Statement::Kind;
        Statement created{take("if") ? If : take("with") ? With : take("range") ? Range : Else, m_lexer.line()};
        if (created.kind == Range)
            created.term = pipelineInto(created.variables, true);
        else if (created.kind != Else)
            created.term = storedPipeline();
        const int outerLoops = std::exchange(m_scope.loops, m_scope.loops + (created.kind == Range ? 1 : 0));
        const std::size_t outerNames = m_scope.names.size();
        created.body = body();
        m_scope.names.resize(outerNames);
        m_scope.loops = outerLoops;
        return created;
    }

    [[nodiscard]] std::size_t slotOf(std::string_view name) const
    {
        const auto found = std::find(m_scope.names.rbegin(), m_scope.names.rend(), name);
        if (found == m_scope.names.rend())
            throw Failure{userText("templates.undefinedVariable", u"undefined variable %1"_s, std::string(name))};
        return static_cast<std::size_t>(m_scope.names.rend() - found) - 1;
    }

    /// Parses a pipeline that may start with `$a :=` or `$a =`, and adds these variables to @p variables.
    Term pipelineInto(std::vector<std::size_t> &variables, bool mayHaveTwo)
    {
        const bool hasTwo = mayHaveTwo && peek(1).text == "," && peek(2).kind == Token::Kind::Variable;
        const std::string_view sign = peek(hasTwo ? 3 : 1).text;
        if (peek().kind != Token::Kind::Variable || (sign != ":=" && sign != "="))
            return pipeline();
        std::vector names{peek().text};
        if (hasTwo)
            names.push_back(peek(2).text);
        m_at += 2 * names.size();
        Term term = pipeline();
        for (const std::string_view name : names) {
            if (sign == ":=")
                m_scope.names.push_back(name);
            variables.push_back(slotOf(name));
        }
        m_scope.slotCount = std::max(m_scope.slotCount, m_scope.names.size());
        if (m_scope.slotCount > maxVariables)
            throw Failure{userText("templates.tooManyVariables", u"there are more than %1 variables"_s, maxVariables)};
        return term;
    }

    Term storedPipeline()
    {
        std::vector<std::size_t> variables;
        Term term = pipelineInto(variables, false);
        if (variables.empty())
            return term;
        Term store{.kind = Term::Kind::Store, .slot = variables.front()};
        store.inner.push_back(std::move(term));
        return store;
    }

    static bool takesArguments(const Term &term) { return term.kind == Term::Kind::Call || !term.fields.empty(); }

    Term pipeline()
    {
        const int outerDepth = m_depth;
        Term term = command();
        while (take("|")) {
            Term next = command();
            if (!takesArguments(next))
                throw Failure{userText("templates.functionMissing", u"expected a function after |"_s)};
            next.arguments.push_back(std::move(term));
            term = std::move(next);
        }
        m_depth = outerDepth;
        return term;
    }

    Term command()
    {
        descend();
        Term term = operand();
        while (takesArguments(term) && peek().kind != Token::Kind::End && peek().text != "|" && peek().text != ")")
            term.arguments.push_back(operand());
        return term;
    }

    [[nodiscard]] bool isFieldNext() const { return peek().kind == Token::Kind::Field && !peek().followsSpace; }

    Term operand()
    {
        Term term = subject();
        for (; isFieldNext(); ++m_at)
            term.fields.emplace_back(peek().text.substr(1));
        return term;
    }

    Term subject()
    {
        if (take("(")) {
            Term group{Term::Kind::Group};
            group.inner.push_back(storedPipeline());
            expect(")");
            return group;
        }
        const Token &token = peek();
        if (token.kind == Token::Kind::End || token.kind == Token::Kind::Sign)
            reject(userText("expected.value", u"a value"_s));
        ++m_at;
        switch (token.kind) {
        case Token::Kind::Field: return {.kind = Term::Kind::Dot, .fields = {std::string(token.text.substr(1))}};
        case Token::Kind::Dot: return {Term::Kind::Dot};
        case Token::Kind::Variable: return {.kind = Term::Kind::Variable, .slot = slotOf(token.text)};
        case Token::Kind::Name: return named(std::string(token.text));
        default: return {.constant = token.constant};
        }
    }

    Term named(const std::string &name)
    {
        if (name == "true" || name == "false")
            return {.constant = {name == "true"}};
        if (name == "nil")
            return {};
        const Function *function = isFieldNext() ? findFunction(name + std::string(peek().text)) : nullptr; // such as coll.Dict
        if (function)
            ++m_at;
        else
            function = findFunction(name);
        if (!function)
            throw Failure{userText("templates.undefinedFunction", u"function \"%1\" is not defined"_s, name)};
        return {.kind = Term::Kind::Call, .function = function};
    }

    Lexer m_lexer;
    const ParseOptions &m_options;
    std::vector<Token> m_tokens; // of the current action
    std::size_t m_at = 0;
    int m_depth = 0;
    Scope m_scope;
    Definitions m_definitions;
};

} // namespace

tl::expected<Template, Failure> parse(std::string_view text, const ParseOptions &options)
{
    if (text.size() > maxTemplateLength)
        return tl::unexpected(
            Failure{userText("templates.tooLarge", u"expected at most 1 MiB, got %1 bytes"_s, text.size()), 0, true, {}, options.file});
    return Parser(text, options).read();
}

} // namespace mdash::tmpl
