using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Daytwo.Unit.Tests.Structure;

/// <summary>Sources as the compiler understands them. Unlike an assembly, they also show who uses a constant.</summary>
internal sealed class Code
{
    private const string ImplicitUsings =
        """
        global using System;
        global using System.Collections.Generic;
        global using System.IO;
        global using System.Linq;
        global using System.Net.Http;
        global using System.Threading;
        global using System.Threading.Tasks;
        """;

    private static readonly MetadataReference[] Framework =
    [
        .. Directory.GetFiles(Path.GetDirectoryName(typeof(object).Assembly.Location)!, "System.*.dll")
            .Select(file => MetadataReference.CreateFromFile(file)),
    ];

    private readonly CSharpCompilation _compilation;

    public Code(params IEnumerable<(string Path, string Text)> files)
    {
        var trees = files.Select(file => CSharpSyntaxTree.ParseText(file.Text, path: file.Path));
        _compilation = CSharpCompilation.Create("All", trees.Append(CSharpSyntaxTree.ParseText(ImplicitUsings)), Framework);
    }

    /// <summary>All of <c>src</c> as one assembly, with paths from the root of the checkout.</summary>
    public static Code Product { get; } =
        new(Source.FilesIn("src").Select(file => (Path.GetRelativePath(Repository.Root, file), File.ReadAllText(file))));

    /// <summary>The public types that no other project names, and that no type which one names shows in a signature.</summary>
    /// <param name="projectOf">From a file to its project.</param>
    /// <param name="promised">The projects whose public types are for users.</param>
    /// <remarks>Words are not bound, which would take minutes. So a type with a common name may pass.</remarks>
    public IEnumerable<string> NeedlesslyPublic(Func<string, string> projectOf, string[] promised)
    {
        var users = _compilation.SyntaxTrees
            .SelectMany(tree => tree.GetRoot().DescendantTokens(), (tree, token) => (Word: token.ValueText, tree.FilePath))
            .Distinct()
            .ToLookup(use => use.Word, use => use.FilePath);
        INamedTypeSymbol[] types = [.. TypesIn(_compilation.Assembly.GlobalNamespace).Where(IsPublic)];
        var open = new Queue<INamedTypeSymbol>(types.Where(IsNamedElsewhere));
        var needed = new HashSet<INamedTypeSymbol>(SymbolEqualityComparer.Default);
        while (open.TryDequeue(out var type))
        {
            if (!type.DeclaringSyntaxReferences.IsEmpty && needed.Add(type))
            {
                ShownBy(type).SelectMany(Named).ToList().ForEach(open.Enqueue);
            }
        }

        return types.Where(type => type.ContainingType is null && !needed.Contains(type)).Select(type => type.ToDisplayString());

        bool IsNamedElsewhere(INamedTypeSymbol type)
        {
            var own = projectOf(FilesOf(type).First());
            return promised.Contains(own)
                || WordsFor(type).SelectMany(word => users[word]).Any(file => file.Length > 0 && projectOf(file) != own);
        }
    }

    /// <summary>Where files below one folder name a type, or call an extension, of another folder below a second one.</summary>
    /// <remarks>A type that is reached without its name, as through <c>var</c>, is named by the type that hands it out.</remarks>
    public IEnumerable<Use> Uses(string users, string declarations)
    {
        // Binding is slow, so only words that could mean one of these types are bound.
        var candidates = TypesIn(_compilation.Assembly.GlobalNamespace)
            .SelectMany(FilesOf, (type, file) => (Type: type, File: file))
            .Where(declared => declared.File.StartsWith(declarations, StringComparison.Ordinal))
            .SelectMany(declared => WordsFor(declared.Type), (declared, word) => (Word: word, declared.Type, declared.File))
            .ToLookup(declared => declared.Word);

        foreach (var tree in _compilation.SyntaxTrees.Where(tree => tree.FilePath.StartsWith(users, StringComparison.Ordinal)))
        {
            var model = _compilation.GetSemanticModel(tree);
            foreach (var names in tree.GetRoot().DescendantNodes().OfType<SimpleNameSyntax>().GroupBy(name => name.Identifier.ValueText))
            {
                foreach (var (_, type, file) in candidates[names.Key])
                {
                    var use = new Use(tree.FilePath, type.Name, file);
                    if (use.From != use.To && names.Any(name => Means(model.GetSymbolInfo(name), type)))
                    {
                        yield return use;
                    }
                }
            }
        }
    }

    private static HashSet<string> WordsFor(INamedTypeSymbol type)
    {
        var methods = type.GetMembers().OfType<IMethodSymbol>().Where(method => method.IsExtensionMethod).Select(method => method.Name);
        var blockMembers = type.GetTypeMembers().Where(block => block.IsExtension).SelectMany(block => block.MemberNames);
        return [type.Name, type.Name.Replace("Attribute", "", StringComparison.Ordinal), .. methods, .. blockMembers];
    }

    /// <summary>Packages and generated code are missing here, so the compiler may only have candidates.</summary>
    private static bool Means(SymbolInfo found, INamedTypeSymbol type) =>
        found.CandidateSymbols.Append(found.Symbol).Any(symbol => IsWithin(symbol, type));

    private static bool IsWithin(ISymbol? symbol, INamedTypeSymbol type) =>
        symbol is not null
        && (SymbolEqualityComparer.Default.Equals(symbol.OriginalDefinition, type) || IsWithin(symbol.ContainingType, type));

    private static IEnumerable<INamedTypeSymbol> TypesIn(INamespaceOrTypeSymbol parent)
    {
        var types = parent.GetTypeMembers().Where(type => !type.IsExtension).SelectMany(type => TypesIn(type).Prepend(type));
        return parent is INamespaceSymbol space ? types.Concat(space.GetNamespaceMembers().SelectMany(TypesIn)) : types;
    }

    private static bool IsPublic(INamedTypeSymbol type) =>
        type.DeclaredAccessibility is Accessibility.Public or Accessibility.Protected or Accessibility.ProtectedOrInternal
        && (type.ContainingType is null || IsPublic(type.ContainingType));

    /// <summary>Attributes count, since generated code makes members of them.</summary>
    private static IEnumerable<ITypeSymbol?> ShownBy(INamedTypeSymbol type) =>
    [
        type.BaseType, type.ContainingType, .. type.Interfaces, .. type.TypeParameters.SelectMany(parameter => parameter.ConstraintTypes),
        .. type.GetMembers().Append(type).SelectMany(member => member.GetAttributes())
            .SelectMany(attribute => attribute.ConstructorArguments)
            .Where(argument => argument.Kind == TypedConstantKind.Type).Select(argument => (ITypeSymbol?)argument.Value),
        .. type.GetMembers().Where(member => member.DeclaredAccessibility is not (Accessibility.Private or Accessibility.Internal))
            .SelectMany(member => member switch
            {
                IMethodSymbol method => method.Parameters.Select(parameter => parameter.Type).Append(method.ReturnType),
                IFieldSymbol field => [field.Type],
                INamedTypeSymbol nested => [nested],
                _ => [],
            }),
    ];

    private static IEnumerable<INamedTypeSymbol> Named(ITypeSymbol? type) => type switch
    {
        IArrayTypeSymbol array => Named(array.ElementType),
        INamedTypeSymbol named => named.TypeArguments.SelectMany(Named).Append(named.OriginalDefinition),
        _ => [],
    };

    private static IEnumerable<string> FilesOf(INamedTypeSymbol type) => type.Locations.Select(place => place.SourceTree!.FilePath);
}

/// <summary>A file uses a type of another folder.</summary>
internal sealed record Use(string File, string Type, string DeclaredIn)
{
    public string From { get; } = Path.GetDirectoryName(File)!;

    public string To { get; } = Path.GetDirectoryName(DeclaredIn)!;

    public override string ToString() => $"{File} uses {Type} of {To}";
}
