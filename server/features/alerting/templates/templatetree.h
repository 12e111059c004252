#pragma once

#include "features/alerting/templates/templatevalue.h"

namespace mdash::tmpl {

struct Function;

/// What gives a value. `a | f b` is read as `f b (a)`.
struct Term
{
    enum class Kind { Constant, Dot, Variable, Call, Group, Store };

    Kind kind = Kind::Constant;
    Value constant;
    std::size_t slot = 0; // of Variable and Store
    const Function *function = nullptr;
    std::vector<Term> inner; // the one in parentheses, or the one that is stored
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
    std::vector<Statement> body; // of Choice: If, With, Range and Else, of which the first that applies is done
};

struct Definition
{
    std::string file;
    std::vector<Statement> body;
    std::size_t slotCount = 1; // variables; the first is $
    bool isBuiltIn = false;
};

using Definitions = std::map<std::string, std::shared_ptr<const Definition>, std::less<>>;

/// A text that was read. Immutable, so any thread may run it.
struct Template
{
    Definition main;
    Definitions definitions;
};

} // namespace mdash::tmpl
