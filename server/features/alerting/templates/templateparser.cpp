#include "features/alerting/templates/templateparser.h"

#include "base/utf8.h"
#include "features/alerting/templates/templatefunctions.h"
#include "features/alerting/templates/templatelexer.h"

#include <utility>

namespace mdash::tmpl {

namespace {

constexpr std::size_t longestTemplate = 1u << 20, mostVariables = 1'000;
constexpr int deepestNesting = 100;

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
                throw Failure{std::string(peek().text) + " belongs to no if, with, range or define"};
            return Template{{m_options.file, std::move(body), m_scope.slotCount, m_options.isBuiltIn}, std::move(m_definitions)};
        } catch (const Failure &failure) {
            return tl::unexpected(failure.line > 0 ? failure : here(failure.sentence));
        }
    }

private:
    struct Scope
    {
        std::vector<std::string_view> names{"$"}; // by slot
        std::size_t slotCount = 1;
        int loops = 0;
    };

    [[nodiscard]] Failure here(std::string sentence) const
    {
        return {std::move(sentence), m_lexer.line(), false, std::string(m_lexer.action()), m_options.file};
    }

    [[nodiscard]] const Token &peek(std::size_t ahead = 0) const { return m_tokens[std::min(m_at + ahead, m_tokens.size() - 1)]; }

    bool take(std::string_view text)
    {
        const bool isThere = peek().text == text;
        m_at += isThere ? 1 : 0;
        return isThere;
    }

    [[noreturn]] void refuse(std::string_view expected) const
    {
        throw Failure{"expected " + std::string(expected) + ", got " + repairedUtf8(peek().text.substr(0, 60))};
    }

    void expect(std::string_view text)
    {
        if (!take(text))
            refuse(text);
    }

    void descend()
    {
        if (++m_depth > deepestNesting)
            throw Failure{"it is nested more than " + std::to_string(deepestNesting) + " deep"};
    }

    /// Up to an else or an end, whose tokens are left; none are where the text is over.
    std::vector<Statement> statements()
    {
        descend();
        std::vector<Statement> all;
        for (m_tokens.clear(); !m_lexer.isOver(); m_tokens.clear()) {
            Passage passage = m_lexer.next();
            if (!passage.text.empty())
                all.push_back({Statement::Kind::Text, m_lexer.line(), std::string(passage.text)});
            m_tokens = std::move(passage.tokens);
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

    /// What follows the action that is being read.
    std::vector<Statement> body()
    {
        expect("}}");
        const Failure unclosed = here(std::string(m_tokens.front().text) + " is not closed: expected {{ end }}");
        std::vector<Statement> all = statements();
        if (m_tokens.empty())
            throw Failure(unclosed);
        return all;
    }

    std::string templateName()
    {
        const auto *name = peek().constant.as<std::string>();
        if (!name)
            refuse("the name of a template in quotes");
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
        Statement made{Print, m_lexer.line()};
        if (take("break") || take("continue")) {
            if (m_scope.loops == 0)
                throw Failure{std::string(word) + " stands outside a range"};
            made.kind = word == "break" ? Break : Continue;
        } else if (take("template") || take("block")) {
            made.kind = Template;
            made.text = templateName();
            if (peek().kind != Token::Kind::End)
                made.term = storedPipeline();
        } else {
            made.term = storedPipeline();
        }
        if (word == "block")
            define(made.text);
        else
            expect("}}");
        return made;
    }

    /// A chain of `else if` is a list, so that its length is no depth.
    Statement choice()
    {
        const std::size_t outerNames = m_scope.names.size();
        Statement made{Statement::Kind::Choice, m_lexer.line()};
        made.body.push_back(branch());
        while (made.body.back().kind != Statement::Kind::Else && take("else"))
            made.body.push_back(branch());
        expect("end");
        expect("}}");
        m_scope.names.resize(outerNames);
        return made;
    }

    Statement branch()
    {
        using enum Statement::Kind;
        Statement made{take("if") ? If : take("with") ? With : take("range") ? Range : Else, m_lexer.line()};
        if (made.kind == Range)
            made.term = pipelineInto(made.variables, true);
        else if (made.kind != Else)
            made.term = storedPipeline();
        const int outerLoops = std::exchange(m_scope.loops, m_scope.loops + (made.kind == Range ? 1 : 0));
        const std::size_t outerNames = m_scope.names.size();
        made.body = body();
        m_scope.names.resize(outerNames);
        m_scope.loops = outerLoops;
        return made;
    }

    [[nodiscard]] std::size_t slotOf(std::string_view name) const
    {
        const auto found = std::find(m_scope.names.rbegin(), m_scope.names.rend(), name);
        if (found == m_scope.names.rend())
            throw Failure{"there is no variable " + std::string(name)};
        return static_cast<std::size_t>(m_scope.names.rend() - found) - 1;
    }

    /// A pipeline that may begin with `$a :=` or `$a =`, whose variables go to @p variables.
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
        if (m_scope.slotCount > mostVariables)
            throw Failure{"there are more than " + std::to_string(mostVariables) + " variables"};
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
                throw Failure{"expected a function after |"};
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
            refuse("a value");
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
            throw Failure{"there is no function \"" + name + '"'};
        return {.kind = Term::Kind::Call, .function = function};
    }

    Lexer m_lexer;
    const ParseOptions &m_options;
    std::vector<Token> m_tokens; // of the action that is being read
    std::size_t m_at = 0;
    int m_depth = 0;
    Scope m_scope;
    Definitions m_definitions;
};

} // namespace

tl::expected<Template, Failure> parse(std::string_view text, const ParseOptions &options)
{
    if (text.size() > longestTemplate)
        return tl::unexpected(Failure{"expected at most 1 MiB, got " + std::to_string(text.size()) + " bytes", 0, true, {}, options.file});
    return Parser(text, options).read();
}

} // namespace mdash::tmpl
