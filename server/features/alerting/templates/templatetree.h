#pragma once

#include "features/alerting/templates/templatevalue.h"

namespace mdash::tmpl {

struct Function;

/// An expression that yields a value. `a | f b` is parsed as `f b (a)`.
struct Term
{
    enum class Kind { Constant, Dot, Variable, Call, Group, Store };

    Kind kind = Kind::Constant;
    Value constant;
    std::size_t slot = 0; // for Variable and Store
    const Function *function = nullptr;
    std::vector<Term> inner; // the term in parentheses, or the stored term
    std::vector<std::string> fields; // .A.B after it
    std::vector<Term> arguments; // of the last field if there is one, else of the function
};

struct Statement
{
    enum class Kind { Text, Print, Choice, If, With, Range, Else, Break, Continue, Template };

    Kind kind = Kind::Text;
    int line = 0;
    std::string text; // or the name of the template
    Term term;
    std::vector<std::size_t> variables; // slots that Range sets
    std::vector<Statement> body; // for Choice: If, With, Range and Else; the first that applies is executed
};

struct Definition
{
    std::string file;
    std::vector<Statement> body;
    std::size_t slotCount = 1; // number of variables; the first is $
    bool isBuiltIn = false;
};

using Definitions = std::map<std::string, std::shared_ptr<const Definition>, std::less<>>;

/// A parsed template. Immutable, so any thread may run it.
struct Template
{
    Definition main;
    Definitions definitions;
};

} // namespace mdash::tmpl
