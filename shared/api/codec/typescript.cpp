#include "api/codec/typescript.h"

namespace mdash {

std::string TypeScript::text() const
{
    std::string all;
    for (const auto &[name, declaration] : m_types)
        all += "export type " + name + " = " + declaration.text + "\n\n";
    if (!all.empty())
        all.pop_back();
    return all;
}

std::string TypeScript::translationType()
{
    return m_types.try_emplace("Translation", Declaration{{}, "{\n  id: string\n  args: (string | Translation)[]\n}"}).first->first;
}

std::string TypeScript::unionOf(std::string_view choices)
{
    std::string all = "'";
    for (const char each : choices)
        all += each == '|' ? std::string("' | '") : std::string(1, each);
    return all + '\'';
}

std::string TypeScript::listOf(const std::string &type)
{
    return type.find(' ') == std::string::npos ? type + "[]" : '(' + type + ")[]";
}

void TypeScript::requireSame(const std::string &name, std::string_view origin) const
{
    if (m_types.find(name)->second.origin != origin)
        qFatal("two types of the HTTP API are called %s", name.c_str());
}

} // namespace mdash
